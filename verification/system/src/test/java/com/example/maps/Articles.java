package com.example.maps;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;

import dev.viewstamped.CommandContext;
import dev.viewstamped.CursorPage;
import dev.viewstamped.ReplicatedCommand;
import dev.viewstamped.ReplicatedIndex;
import dev.viewstamped.ReplicatedMap;
import dev.viewstamped.ReplicatedQuery;
import dev.viewstamped.ReplicatedState;
import org.jspecify.annotations.Nullable;

import org.springframework.stereotype.Service;

@Service
class Articles {

	private final ReplicatedMap<UUID, Article> articles;

	private final ReplicatedIndex<String, UUID, Article> bySlug;

	private final ReplicatedIndex<String, UUID, Article> byTag;

	private final ReplicatedIndex<Publication, UUID, Article> byAuthor;

	private final CommandContext context;

	Articles(ReplicatedState state, CommandContext context) {
		this.articles = state.map("articles", UUID.class, Article.class);
		this.bySlug = this.articles.uniqueIndex("slug", String.class, Article::slug);
		this.byTag = this.articles.multiIndex("tag", String.class, Article::tags);
		this.byAuthor = this.articles.index("author", Publication.class,
				(article) -> new Publication(article.author(), article.time()));
		this.context = context;
	}

	@ReplicatedCommand("articles.publish")
	public void publish(String slug, String author, Set<String> tags) {
		this.articles.put(this.context.id(), new Article(slug, author, tags, this.context.time()));
	}

	@ReplicatedQuery("articles.find")
	public Optional<Article> find(String slug) {
		return Optional.ofNullable(this.bySlug.get(slug));
	}

	@ReplicatedQuery("articles.tagged")
	public List<Article> tagged(String tag) {
		return this.byTag.values(tag).limit(100).toList();
	}

	@ReplicatedQuery("articles.newest")
	public CursorPage<Article> newest(String author, @Nullable String cursor) {
		return this.byAuthor.startingWith(author).descending().page(cursor, 20);
	}

	record Article(String slug, String author, Set<String> tags, Instant time) {
	}

	record Publication(String author, Instant time) {
	}

}
