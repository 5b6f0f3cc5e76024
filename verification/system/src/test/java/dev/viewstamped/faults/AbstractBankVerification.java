package dev.viewstamped.faults;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import dev.viewstamped.faults.BankApplication.Load;
import dev.viewstamped.faults.BankApplication.Share;
import dev.viewstamped.faults.harness.Browser.Response;
import dev.viewstamped.faults.harness.Browser;
import dev.viewstamped.faults.harness.GroupDriver;
import dev.viewstamped.faults.harness.LocalGroup;
import dev.viewstamped.faults.harness.RetryingClient;
import dev.viewstamped.internal.map.key.Partition;
import tools.jackson.databind.json.JsonMapper;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Base class for tests that run the {@link BankApplication} in several groups. Member m
 * of group g is the process with the ID 3g + m.
 */
abstract class AbstractBankVerification extends AbstractRegisterVerification {

	static final int CLIENT = 9;

	private static final int MARKERS_PER_COMMAND = 512;

	/** The number of members in each group. */
	int members = LocalGroup.MEMBERS;

	String storage = "memory";

	String maxHeap = "1g";

	@Override
	String logDirectory() {
		return "groups";
	}

	static int first(int group) {
		return group * LocalGroup.MEMBERS;
	}

	List<Integer> membersOf(int group) {
		return IntStream.range(first(group), first(group) + this.members).boxed().toList();
	}

	String addressesOf(int group) {
		return String.join(",", addresses(membersOf(group).stream().mapToInt(Integer::intValue)));
	}

	void startMember(int id) throws IOException {
		int group = id / LocalGroup.MEMBERS;
		startMember(id, group, addressesOf(group));
	}

	void startMember(int id, int group, String addresses, String... further) throws IOException {
		List<String> arguments = new ArrayList<>(
				List.of("--vr.members=" + addresses, "--vr.storage.mode=" + this.storage));
		arguments.addAll(List.of(further));
		if (group > 0) {
			arguments.addAll(List.of("--vr.groups.number=" + group, "--vr.groups.first=" + addressesOf(0)));
		}
		start(StarterPrograms.of(BankApplication.class, this.maxHeap), id, arguments);
	}

	void startMembers(int group) throws IOException {
		for (int id : membersOf(group)) {
			startMember(id);
		}
	}

	void startClient() throws IOException {
		start(StarterPrograms.of(BankApplication.class, this.maxHeap), CLIENT,
				List.of("--vr.mode=client", "--vr.members=" + addressesOf(0)));
		await("the client has found the groups", () -> !shares(CLIENT).isEmpty());
	}

	/**
	 * Start groups, and wait until each has its slots.
	 */
	void startGroups(int count) throws IOException {
		startMembers(0);
		awaitGroup(0);
		markSlots();
		growTo(count);
	}

	void growTo(int count) throws IOException {
		for (int group = 1; group < count; group++) {
			startMembers(group);
		}
		IntStream.range(0, count).forEach(this::awaitGroup);
		await("the slots are spread over " + count + " groups", () -> slots(0).equals(dueSlots(count)));
	}

	void awaitGroup(int group) {
		await("group " + group + " is normal", () -> membersOf(group).stream()
			.allMatch((id) -> GroupDriver.describe(id, "").path("status").asString("").equals("normal")));
	}

	private static void markSlots() {
		Map<Integer, String> keys = new HashMap<>();
		for (long key = 0; keys.size() < Partition.SLOTS; key++) {
			keys.putIfAbsent(Partition.of(key).slot(), Long.toString(key));
		}
		List<String> all = List.copyOf(keys.values());
		for (int from = 0; from < all.size(); from += MARKERS_PER_COMMAND) {
			write("/markers?keys=" + String.join(",", all.subList(from, from + MARKERS_PER_COMMAND)));
		}
	}

	static void writeEntries(int count) {
		for (int from = 0; from < count; from += ENTRIES_PER_COMMAND) {
			write("/entries?from=%d&to=%d&length=100".formatted(from, Math.min(count, from + ENTRIES_PER_COMMAND)));
		}
	}

	private static void write(String path) {
		Response response = QuotaVerification.retry(() -> send(0, path));
		assertThat(response.status()).as(response.body()).isEqualTo(200);
	}

	/**
	 * Return the parts of a {@code queryAll}, or none if it fails. Check that it has read
	 * each slot once.
	 */
	static List<Share> shares(int id) {
		Response response = new Browser().get(id, "/shares");
		if (response.status() != 200) {
			return List.of();
		}
		List<Share> shares = List.of(JsonMapper.shared().readValue(response.body(), Share[].class));
		assertThat(shares.stream().mapToLong(Share::markers).sum()).as("slots in %s", shares)
			.isEqualTo(Partition.SLOTS);
		return shares;
	}

	/**
	 * Return the number of slots that each group serves, or nothing if the query fails.
	 */
	static Map<Integer, Long> slots(int id) {
		return shares(id).stream().collect(Collectors.groupingBy(Share::group, Collectors.summingLong(Share::markers)));
	}

	static Map<Integer, Long> dueSlots(int groups) {
		return IntStream.range(0, Partition.SLOTS)
			.mapToObj((slot) -> jumpHash(slot, groups))
			.collect(Collectors.groupingBy((group) -> group, Collectors.counting()));
	}

	/**
	 * Return the group that jump consistent hashing (Lamping and Veach, 2014) gives a
	 * slot. All releases must agree on it.
	 */
	private static int jumpHash(long slot, int groups) {
		long group = 0;
		for (long key = slot, next = 0; next < groups;) {
			group = next;
			key = key * 2862933555777941757L + 1;
			next = (long) ((group + 1) * ((double) (1L << 31) / ((key >>> 33) + 1)));
		}
		return (int) group;
	}

	static long entries() {
		return shares(0).stream().mapToLong(Share::entries).sum();
	}

	/**
	 * Return two accounts that a group owns.
	 */
	static List<String> accountsOf(int group) {
		return BankCallers.ACCOUNTS.stream()
			.filter((account) -> RetryingClient.get(0, "/accounts/" + account + "/group", Integer.class) == group)
			.limit(2)
			.toList();
	}

	/**
	 * Let threads of a process send commands, none of which may fail.
	 */
	static Load load(int id, int callers, Duration time, String... accounts) {
		Response response = send(id, "/load?callers=%d&millis=%d&accounts=%s".formatted(callers, time.toMillis(),
				String.join(",", accounts)));
		assertThat(response.status()).as(response.body()).isEqualTo(200);
		Load load = JsonMapper.shared().readValue(response.body(), Load.class);
		assertThat(load.failures()).as("failures in %s", load).isZero();
		return load;
	}

}
