package dev.viewstamped.internal.protocol.state;

import java.util.Arrays;

import dev.viewstamped.internal.protocol.model.Digest;
import org.jspecify.annotations.Nullable;

/**
 * An inner page of a B+tree, whose children all have the same height. Each child's key
 * separates it from the previous child. The key is greater than all keys in the previous
 * child, and not greater than any key in the child itself. Once the branch is sealed, the
 * value of each key is the child's digest, which makes the tree a Merkle tree.
 */
final class Branch extends Page {

	private static final byte[] NO_DIGEST = new byte[Digester.LENGTH];

	private final Page[] children;

	private volatile byte[] bytes;

	Branch(byte[] bytes, @Nullable Digest digest, Page[] children, @Nullable PageOwner owner) {
		super(digest, owner);
		this.bytes = bytes;
		this.children = children;
	}

	/**
	 * Create a branch with two adjacent children.
	 */
	static Branch of(Page left, byte[] separator, Page right, PageOwner owner) {
		byte[][] keys = { new byte[0], separator };
		return new Branch(PageBytes.of(PageBytes.height(left.bytes()) + 1, keys, noDigests(2)), null,
				new Page[] { left, right }, owner);
	}

	/**
	 * Return the digests of the children of an encoded branch.
	 */
	static Digest[] digests(byte[] page) {
		Digest[] digests = new Digest[PageBytes.width(page)];
		for (int i = 0; i < digests.length; i++) {
			digests[i] = Digester.read(PageBytes.value(page, i));
		}
		return digests;
	}

	Page child(int index) {
		return this.children[index];
	}

	/**
	 * Return the children. The array must not be modified.
	 */
	Page[] children() {
		return this.children;
	}

	/**
	 * Return the index of the child whose range includes a key.
	 */
	int childFor(byte[] key) {
		int index = PageBytes.find(bytes(), key);
		return (index >= 0) ? index : -index - 2;
	}

	@Override
	Page put(byte[] key, byte[] value, PageOwner owner) {
		int index = childFor(key);
		return changed(index, this.children[index].put(key, value, owner), owner);
	}

	@Override
	Page put(byte[] key, ValueDelta delta, PageOwner owner) {
		int index = childFor(key);
		return changed(index, this.children[index].put(key, delta, owner), owner);
	}

	@Override
	Page remove(byte[] key, PageOwner owner) {
		int index = childFor(key);
		return changed(index, this.children[index].remove(key, owner), owner);
	}

	/**
	 * Replace a separator on the path to a key. A branch repeats the separator that its
	 * parent has for it, so there can be several.
	 * @param replacement a separator that is no longer, and that divides the same keys
	 */
	Branch withSeparator(byte[] key, byte[] separator, byte[] replacement, PageOwner owner) {
		int index = childFor(key);
		Branch branch = (this.children[index] instanceof Branch child)
				? with(index, child.withSeparator(key, separator, replacement, owner), owner) : this;
		return Arrays.equals(separator(index), separator)
				? new Branch(PageBytes.splice(bytes(), index, 1, new byte[][] { replacement }, noDigests(1)), null,
						branch.children.clone(), owner)
				: branch;
	}

	private Page changed(int index, Page child, PageOwner owner) {
		if (child == this.children[index] && !child.isSmall()) {
			return this;
		}
		return with(index, child, owner).joinSmall(index, owner).fit(index == width() - 1, owner);
	}

	/**
	 * Replace a child.
	 * @param page the new child, or a branch of the same height as this one whose
	 * children replace the old child
	 * @return this branch if it was modified in place, otherwise a new branch that may be
	 * too large
	 */
	Branch with(int index, Page page, PageOwner owner) {
		if (page == this.children[index]) {
			return this;
		}
		if (page instanceof Branch parts && PageBytes.height(parts.bytes()) == PageBytes.height(bytes())) {
			byte[][] separators = new byte[parts.width() - 1][];
			Arrays.setAll(separators, (part) -> PageBytes.key(parts.bytes(), part + 1));
			return splice(index, 1, parts.children, separators, owner);
		}
		Branch branch = belongsTo(owner) ? this : new Branch(bytes(), null, this.children.clone(), owner);
		branch.children[index] = page;
		return branch;
	}

	private Branch joinSmall(int index, PageOwner owner) {
		if (this.children[index].isSmall()) {
			if (index > 0 && this.children[index - 1].fitsWith(this.children[index])) {
				return join(index - 1, owner);
			}
			if (index < width() - 1 && this.children[index].fitsWith(this.children[index + 1])) {
				return join(index, owner);
			}
		}
		return this;
	}

	private Branch join(int index, PageOwner owner) {
		Page left = this.children[index];
		Page right = this.children[index + 1];
		Page joined = right.isEmpty() ? left
				: (left.isEmpty() && left instanceof Leaf) ? right : left.join(right, owner);
		if (left.isEmpty() && joined instanceof Branch branch && !right.isEmpty()) {
			// The left branch held only an empty page, which is now the first child of
			// the joined branch. Merge that page into its sibling
			joined = branch.joinSmall(0, owner);
		}
		return splice(index, 2, new Page[] { joined }, new byte[0][], owner);
	}

	/**
	 * Replace a range of children. The first new child keeps the separator key of the
	 * first removed child, so {@code separators} holds only the keys of the later ones.
	 */
	private Branch splice(int index, int removed, Page[] added, byte[][] separators, PageOwner owner) {
		Page[] pages = new Page[this.children.length - removed + added.length];
		System.arraycopy(this.children, 0, pages, 0, index);
		System.arraycopy(added, 0, pages, index, added.length);
		System.arraycopy(this.children, index + removed, pages, index + added.length,
				this.children.length - index - removed);
		return new Branch(PageBytes.splice(bytes(), index + 1, removed - 1, separators, noDigests(separators.length)),
				null, pages, owner);
	}

	static byte[][] noDigests(int count) {
		byte[][] digests = new byte[count][];
		Arrays.fill(digests, NO_DIGEST);
		return digests;
	}

	@Override
	byte[] bytes() {
		return this.bytes;
	}

	@Override
	int width() {
		return this.children.length;
	}

	@Override
	int length() {
		return bytes().length;
	}

	@Override
	boolean isEmpty() {
		return this.children.length == 1 && this.children[0].isEmpty();
	}

	@Override
	long entries() {
		long entries = 0;
		for (Page child : this.children) {
			entries += child.entries();
		}
		return entries;
	}

	@Override
	long entryBytes() {
		return Arrays.stream(this.children).mapToLong(Page::entryBytes).sum();
	}

	@Override
	Page part(int from, int to, PageOwner owner) {
		return new Branch(PageBytes.range(bytes(), from, to), null, Arrays.copyOfRange(this.children, from, to), owner);
	}

	@Override
	byte[] separator(int index) {
		return PageBytes.key(bytes(), index);
	}

	@Override
	Page join(Page right, PageOwner owner) {
		Branch other = (Branch) right;
		Page[] pages = Arrays.copyOf(this.children, this.children.length + other.children.length);
		System.arraycopy(other.children, 0, pages, this.children.length, other.children.length);
		return new Branch(PageBytes.join(bytes(), other.bytes()), null, pages, owner);
	}

	@Override
	byte[] encode(Digester digester) {
		byte[][] digests = new byte[this.children.length][];
		Arrays.setAll(digests, (index) -> Digester.bytes(this.children[index].seal(digester)));
		byte[] encoded = PageBytes.withValues(bytes(), digests);
		this.bytes = encoded;
		return encoded;
	}

}
