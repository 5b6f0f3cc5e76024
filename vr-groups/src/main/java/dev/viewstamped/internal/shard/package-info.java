/**
 * Several groups in one application. The code calls each of them a <em>shard</em>, to
 * tell it from the replica group of this process, while users see only the word
 * <em>group</em>. {@link dev.viewstamped.internal.shard.ShardMember} assembles a
 * replica's parts from the subpackages. The classes have no threads or clocks of their
 * own, so the simulator runs them as they are. Their tests need it, and are therefore in
 * {@code verification/simulator}.
 */
@NullMarked
package dev.viewstamped.internal.shard;

import org.jspecify.annotations.NullMarked;
