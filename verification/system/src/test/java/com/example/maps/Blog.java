package com.example.maps;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

import dev.viewstamped.Command;
import dev.viewstamped.CommandContext;
import dev.viewstamped.CursorPage;
import dev.viewstamped.ReplicatedCommand;
import dev.viewstamped.ReplicatedIndex;
import dev.viewstamped.ReplicatedMap;
import dev.viewstamped.ReplicatedState;
import dev.viewstamped.ReplicatedValue;
import org.jspecify.annotations.Nullable;

import org.springframework.http.HttpStatus;
import org.springframework.stereotype.Service;
import org.springframework.web.server.ResponseStatusException;

@Service
class Blog {

	private final ReplicatedValue<Long> lastId;

	private final ReplicatedMap<Long, Post> posts;

	private final ReplicatedIndex<String, Long, Post> byAuthor;

	private final ReplicatedIndex<String, Long, Post> byTag;

	private final ReplicatedIndex<AuthorTag, Long, Post> byAuthorAndTag;

	private final ReplicatedMap<CommentId, String> comments;

	private final ReplicatedMap<Follow, Follow> follows;

	private final ReplicatedIndex<String, Follow, Follow> byFollowed;

	private final CommandContext context;

	Blog(ReplicatedState state, CommandContext context) {
		this.lastId = state.value("last-id", Long.class, 0L);
		this.posts = state.map("posts", Long.class, Post.class);
		this.byAuthor = this.posts.index("author", String.class, Post::author);
		this.byTag = this.posts.multiIndex("tag", String.class, Post::tags);
		this.byAuthorAndTag = this.posts.multiIndex("author-tag", AuthorTag.class,
				(post) -> post.tags().stream().map((tag) -> new AuthorTag(post.author(), tag)).toList());
		this.comments = state.map("comments", CommentId.class, String.class);
		this.follows = state.map("follows", Follow.class, Follow.class);
		this.byFollowed = this.follows.index("author", String.class, Follow::author);
		this.context = context;
	}

	@ReplicatedCommand("blog.publish")
	public long publish(Post post) {
		long id = nextId();
		this.posts.put(id, post);
		return id;
	}

	private long nextId() {
		this.lastId.set(this.lastId.get() + 1);
		return this.lastId.get();
	}

	@ReplicatedCommand("blog.comment")
	public void comment(long post, String text) {
		if (!this.posts.containsKey(post)) {
			throw new ResponseStatusException(HttpStatus.NOT_FOUND, "There is no post " + post);
		}
		this.comments.put(new CommentId(post, nextId()), text);
	}

	public CursorPage<String> comments(long post, @Nullable String cursor) {
		return this.comments.startingWith(post).page(cursor, 20);
	}

	@ReplicatedCommand("blog.follow")
	public void follow(Follow follow) {
		this.follows.put(follow, follow);
	}

	public List<String> followedBy(String reader) {
		return this.follows.startingWith(reader).keys().map(Follow::author).toList();
	}

	public List<String> followersOf(String author) {
		return this.byFollowed.equalTo(author).keys().map(Follow::reader).toList();
	}

	@ReplicatedCommand
	public void delete(DeletePost command) {
		this.posts.remove(command.post());
		List<CommentId> batch = this.comments.startingWith(command.post()).keys().limit(500).toList();
		batch.forEach(this.comments::remove);
		if (batch.size() == 500) {
			this.context.schedule(this.context.time(), command);
		}
	}

	public long countTagged(String tag) {
		return this.byTag.equalTo(tag).keys().count();
	}

	public List<Post> tagged(String tag, int offset, int limit) {
		return load(this.byTag.equalTo(tag).descending().keys().skip(offset).limit(limit));
	}

	private List<Post> load(Stream<Long> ids) {
		return ids.map((id) -> Objects.requireNonNull(this.posts.get(id))).toList();
	}

	public CursorPage<Post> find(String author, String tag, @Nullable String cursor) {
		return this.byAuthorAndTag.equalTo(new AuthorTag(author, tag)).descending().page(cursor, 20);
	}

	public List<Post> feed(String reader, int offset, int limit) {
		return load(followedBy(reader).stream()
			.flatMap((author) -> this.byAuthor.equalTo(author).descending().keys().limit((long) offset + limit))
			.sorted(Comparator.reverseOrder())
			.skip(offset)
			.limit(limit));
	}

	public List<String> tags() {
		List<String> tags = new ArrayList<>();
		for (Optional<String> tag = firstTag(""); tag.isPresent(); tag = firstTag(tag.get() + '\0')) {
			tags.add(tag.get());
		}
		return tags;
	}

	private Optional<String> firstTag(String from) {
		Comparator<String> order = Comparator.comparing((tag) -> tag.codePoints().toArray(), Arrays::compare);
		return this.byTag.range(from, null)
			.values()
			.findFirst()
			.flatMap((post) -> post.tags().stream().filter((tag) -> order.compare(tag, from) >= 0).min(order));
	}

	record Post(String title, String author, Set<String> tags) {
	}

	record AuthorTag(String author, String tag) {
	}

	record CommentId(long post, long id) {
	}

	record Follow(String reader, String author) {
	}

	record DeletePost(long post) implements Command<Void> {
	}

}
