package dev.viewstamped.internal.protocol.replica.session;

import dev.viewstamped.Viewstamp;
import dev.viewstamped.internal.protocol.message.Reply.Outcome;

/**
 * A reply cached in the client table for retries, until its client acknowledges it.
 *
 * @param requestNumber the number of the request
 * @param viewstamp identity of the request's log entry
 * @param outcome what became of it
 * @param result what the service returned
 */
public record CachedReply(long requestNumber, Viewstamp viewstamp, Outcome outcome, byte[] result) {

}
