package dev.viewstamped.internal.handler.execution;

import java.util.BitSet;
import java.util.function.Supplier;

import dev.viewstamped.CommandRejectedException.Reason;
import dev.viewstamped.internal.handler.CallEnvelope;
import dev.viewstamped.internal.handler.Handler;
import dev.viewstamped.internal.handler.HandlerKind;
import dev.viewstamped.internal.handler.HandlerRegistry;
import dev.viewstamped.internal.handler.PayloadMapper;
import dev.viewstamped.internal.handler.failure.FailureTranslator;
import dev.viewstamped.internal.json.UnreadableJsonException;
import dev.viewstamped.internal.map.Footprint;
import dev.viewstamped.internal.map.ReplicatedMaps;
import dev.viewstamped.internal.map.Scope;
import dev.viewstamped.internal.map.SlotPage;
import dev.viewstamped.internal.map.StateView;
import dev.viewstamped.internal.protocol.state.ChangeSignal;
import dev.viewstamped.internal.protocol.state.HandlerResult;
import dev.viewstamped.internal.spi.HandlerRefusal;
import dev.viewstamped.internal.spi.LongPoll;
import org.jspecify.annotations.Nullable;

/**
 * Finds the handler for a query, and decides when and on which thread it runs. A query of
 * the library runs on the event loop if it is faster than a switch to another thread. One
 * of the application never does, because any call of it may be slow, and would block all
 * commands. A long poll always runs on the loop, so that it cannot miss a change.
 *
 * @param registry the handlers
 * @param maps the replicated maps of the handlers
 * @param changes signals the changes that long polls wait for
 * @param snapshots answers the requests of local reads
 * @param views returns a view of the applied state
 * @param environment what the handlers run in
 */
record QueryDispatcher(HandlerRegistry registry, ReplicatedMaps maps, ChangeFeed changes, LocalSnapshots snapshots,
		Supplier<StateView> views, HandlerEnvironment environment) {

	/** How long a query waits for a lock before its caller has to send it again. */
	private static final long LOCK_WAIT_MILLIS = 1000;

	boolean hasHandler(byte[] query) {
		String name = PayloadMapper.nameIn(query);
		return this.registry.query(name) != null || LocalSnapshots.QUERY.equals(name)
				|| this.environment.plugins().transactions().handles(name);
	}

	HandlerResult answer(byte[] query, long sinceOpNumber) {
		CallEnvelope envelope = CallEnvelope.in(query);
		if (envelope == null) {
			return HandlerResult.of(this.environment.mapper().encodeUnreadableEnvelope(HandlerKind.QUERY));
		}
		Transactions transactions = this.environment.plugins().transactions();
		String name = PayloadMapper.nameIn(query);
		Handler handler = this.registry.query(name);
		if (handler == null && name != null && transactions.handles(name)) {
			return transactions.answer(name, query, this.views.get());
		}
		this.maps.seal();
		if (handler == null) {
			byte[] captured = this.snapshots.answer(query);
			return HandlerResult.of((captured != null) ? captured : unknown(name));
		}
		DecodedCall call = new DecodedCall(handler, query, this.environment.mapper());
		BitSet slots = envelope.routing().slots();
		StateView view = this.views.get();
		Footprint declared = call.footprintToAdmit(transactions, view::tree);
		Admission admission = this.environment.isUnrestricted(handler, declared, envelope) ? Admission.LOCAL
				: transactions.admit((slots != null) ? Footprint.NONE : declared, envelope.routing().groupId(), slots,
						view, sinceOpNumber);
		Deferral deferral = admission.deferral();
		if (deferral != null) {
			ChangeSignal signal = admission.signal();
			return (signal != null) ? HandlerResult.provisional(deferral.encode(), signal, LOCK_WAIT_MILLIS)
					: HandlerResult.of(deferral.encode());
		}

		ServiceReader reader = new ServiceReader(view, envelope, this.environment);
		if (slots != null) {
			boolean page = envelope.routing().page();
			return view.defer(() -> {
				BitSet read = page ? SlotPage.first(slots, view) : slots;
				view.restrictTo(Scope.ofSlots(read, page));
				return new PartialResult(read, checkSize(reader.runQuery(call), handler, page)).encode();
			});
		}
		LongPoll<Object> poll = handler.isLongPoll() ? longPoll(handler, query) : null;
		if (poll != null) {
			view.restrictTo(Scope.of(call.footprint()));
			return reader.runQuery(handler, poll, () -> signalFor(poll));
		}
		Supplier<byte[]> run = () -> {
			view.restrictTo(Scope.of(call.footprint()));
			return reader.runQuery(call);
		};
		return (handler.isOwn() && this.environment.mayRunInline(handler)) ? HandlerResult.of(run.get())
				: view.defer(run);
	}

	private byte[] checkSize(byte[] result, Handler handler, boolean page) {
		if (result.length <= PartialResult.MAX_RESULT_BYTES) {
			return result;
		}
		String remedy = page
				? "Leave its largest partitions out, and read those in ranges with a query that has their key"
				: "Send it with queryAllInPages";
		return FailureTranslator
			.toFailure(new HandlerRefusal("A partial result of the query '%s' has %s bytes, but the limit is %s. %s"
				.formatted(handler.name(), result.length, PartialResult.MAX_RESULT_BYTES, remedy), Reason.TOO_LARGE))
			.encode();
	}

	/**
	 * Decode a long poll.
	 * @return the poll, or {@code null} if it does not wait or cannot be decoded
	 */
	@SuppressWarnings("unchecked")
	private @Nullable LongPoll<Object> longPoll(Handler handler, byte[] query) {
		try {
			LongPoll<Object> poll = (LongPoll<Object>) this.environment.mapper().decode(query, handler.type());
			return (poll.waitMillis() > 0) ? poll : null;
		}
		catch (UnreadableJsonException _) {
			// Run it as an ordinary query instead, which reports the decoding error
			return null;
		}
	}

	private ChangeSignal signalFor(LongPoll<?> poll) {
		Object key = poll.key();
		return this.changes.awaited()
			.of(poll.maps(), (key != null) ? this.maps.encodeKey(poll.maps().getFirst(), key) : null);
	}

	private byte[] unknown(@Nullable String name) {
		return this.environment.mapper()
			.encodeFailure("unknown-query",
					"No @ReplicatedQuery method of the replica handles the query '%s'".formatted(name));
	}

}
