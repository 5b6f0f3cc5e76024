package com.example.maps;

import java.math.BigDecimal;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.stream.IntStream;

import dev.viewstamped.CursorPage;
import dev.viewstamped.UniqueIndexViolationException;
import dev.viewstamped.VrOperations;
import dev.viewstamped.test.VrTest;
import dev.viewstamped.test.VrTestClock;
import org.junit.jupiter.api.Test;

import org.springframework.beans.factory.annotation.Autowired;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Runs the examples in the guides to maps and releases.
 */
@VrTest(properties = "vr.application.level=1")
class MapsTests {

	@Test
	void cartLinesAddUpAndExpire(@Autowired Carts carts, @Autowired VrTestClock clock) {
		carts.add("ann", "tea", 1);
		carts.add("bob", "tea", 5);
		clock.advance(Duration.ofDays(6));
		carts.add("ann", "tea", 2);
		carts.add("ann", "jam", 1);
		assertThat(carts.items("ann", null).content()).containsExactly(new Carts.Item("jam", 1),
				new Carts.Item("tea", 3));
		clock.advance(Duration.ofDays(1));
		assertThat(carts.items("ann", null).content()).containsExactly(new Carts.Item("jam", 1));
	}

	@Test
	void couponsAreNumberedAndExpire(@Autowired Coupons coupons, @Autowired VrTestClock clock) {
		assertThat(coupons.issue("ann", Duration.ofDays(1))).isEqualTo(1);
		assertThat(coupons.issue("bob", Duration.ofDays(3))).isEqualTo(2);
		clock.advance(Duration.ofDays(2));
		assertThat(coupons.redeem(1)).isFalse();
		assertThat(coupons.redeem(2)).isTrue();
	}

	@Test
	void articlesAreFoundThroughIndexes(@Autowired Articles articles) {
		IntStream.range(0, 21).forEach((i) -> articles.publish("part-" + i, "ann", Set.of("java", "tag-" + i)));
		assertThatExceptionOfType(UniqueIndexViolationException.class)
			.isThrownBy(() -> articles.publish("part-3", "bob", Set.of()))
			.extracting(UniqueIndexViolationException::getIndex)
			.isEqualTo("slug");
		assertThat(articles.tagged("tag-3")).containsExactly(articles.find("part-3").orElseThrow());
		CursorPage<String> first = articles.newest("ann", null).map(Articles.Article::slug);
		assertThat(first.content()).hasSize(20).startsWith("part-20", "part-19");
		assertThat(articles.newest("ann", first.nextCursor()).map(Articles.Article::slug))
			.isEqualTo(new CursorPage<>(List.of("part-0"), null));
	}

	@Test
	void postsAreFilteredCountedAndMerged(@Autowired Blog blog, @Autowired VrOperations vr) {
		List<Blog.Post> posts = IntStream.range(0, 9)
			.mapToObj((i) -> new Blog.Post("p" + i, "a" + i % 3, Set.of("t", "t" + i % 2)))
			.toList();
		assertThat(posts.stream().map(blog::publish)).startsWith(1L, 2L);
		blog.follow(new Blog.Follow("ann", "a0"));
		blog.follow(new Blog.Follow("ann", "a1"));
		blog.follow(new Blog.Follow("bob", "a1"));
		assertThat(vr.read(() -> blog.followersOf("a1"))).containsExactly("ann", "bob");
		assertThat(vr.read(() -> blog.countTagged("t0"))).isEqualTo(5);
		assertThat(vr.read(() -> blog.tagged("t0", 1, 2))).containsExactly(posts.get(6), posts.get(4));
		assertThat(vr.read(() -> blog.find("a0", "t0", null)).content()).containsExactly(posts.get(6), posts.get(0));
		assertThat(vr.read(() -> blog.feed("ann", 1, 3))).containsExactly(posts.get(6), posts.get(4), posts.get(3));
		assertThat(vr.read(blog::tags)).containsExactly("t", "t0", "t1");
	}

	@Test
	void commentsAreDeletedWithTheirPost(@Autowired Blog blog, @Autowired VrOperations vr,
			@Autowired VrTestClock clock) {
		long deleted = blog.publish(new Blog.Post("a", "ann", Set.of()));
		long kept = blog.publish(new Blog.Post("b", "ann", Set.of()));
		IntStream.range(0, 501).forEach((i) -> blog.comment(deleted, "c" + i));
		blog.comment(kept, "kept");
		vr.execute(new Blog.DeletePost(deleted));
		clock.advance(Duration.ofSeconds(1));
		assertThat(vr.read(() -> blog.comments(deleted, null)).content()).isEmpty();
		assertThat(vr.read(() -> blog.comments(kept, null)).content()).containsExactly("kept");
	}

	@Test
	void saveSetsTheIdOnlyOnItsResult(@Autowired Owners owners) {
		Owner owner = new Owner();
		assertThat(owners.save(owner).getId()).isNotNull();
		assertThat(owner.getId()).isNull();
	}

	@Test
	void findAndSaveLosesAnUpdate(@Autowired Owners owners) {
		UUID id = Objects.requireNonNull(owners.save(new Owner()).getId());
		Owner owner = owners.find(id).orElseThrow();
		owners.addPet(id, "Leo");
		owner.getPets().add("Max");
		owners.save(owner);
		assertThat(owners.find(id).orElseThrow().getPets()).containsExactly("Max");
	}

	@Test
	void oneCommandKeepsConcurrentUpdates(@Autowired Owners owners) {
		UUID id = Objects.requireNonNull(owners.save(new Owner()).getId());
		IntStream.range(0, 20).parallel().forEach((i) -> owners.addPet(id, "Pet " + i));
		assertThat(owners.find(id).orElseThrow().getPets()).hasSize(20);
	}

	@Test
	void pricesAreReadInCents(@Autowired Prices prices) {
		prices.set("tea", new BigDecimal("2.50"));
		assertThat(prices.findCents("tea")).contains(250L);
	}

}
