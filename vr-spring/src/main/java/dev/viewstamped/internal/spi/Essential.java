package dev.viewstamped.internal.spi;

/**
 * Marks a command that frees something for which others wait, such as a lock, or that
 * revokes something, such as a login. It is sent even if its thread may not wait, and an
 * overloaded primary executes it even if its caller will have given up by then.
 */
public interface Essential {

}
