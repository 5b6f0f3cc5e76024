package dev.viewstamped.sample.config.store;

/**
 * One profile of an application, which a client sees as a property source.
 *
 * @param application the name of the application
 * @param profile the profile
 * @param revision the op-number of the latest change, including deletes, or 0 if there
 * has been none
 */
public record Source(String application, String profile, long revision) {

}
