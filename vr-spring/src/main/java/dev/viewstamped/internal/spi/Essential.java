package dev.viewstamped.internal.spi;

/**
 * Marks a command that frees something for which others wait, such as a lock. An
 * overloaded primary executes it even if its caller will have given up by then.
 */
public interface Essential {

}
