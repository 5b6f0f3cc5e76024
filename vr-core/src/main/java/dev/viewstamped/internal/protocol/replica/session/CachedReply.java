package dev.viewstamped.internal.protocol.replica.session;

import dev.viewstamped.Viewstamp;
import dev.viewstamped.internal.protocol.message.Reply.Outcome;

/**
 * A reply that the client table caches for retries until the client acknowledges it.
 *
 * @param requestNumber the number of the request
 * @param viewstamp the viewstamp of the request's log entry
 * @param outcome the outcome of the request
 * @param result the result that the service returned
 */
public record CachedReply(long requestNumber, Viewstamp viewstamp, Outcome outcome, byte[] result) {

}
