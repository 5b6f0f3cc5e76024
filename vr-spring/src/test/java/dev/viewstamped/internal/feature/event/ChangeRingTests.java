package dev.viewstamped.internal.feature.event;

import dev.viewstamped.ReplicatedMap;
import dev.viewstamped.internal.handler.PayloadMapper;
import dev.viewstamped.internal.handler.execution.ChangeListener.Change;
import dev.viewstamped.internal.handler.execution.EncodedChange;
import dev.viewstamped.internal.map.ReplicatedMaps;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

class ChangeRingTests {

	private final ReplicatedMap<String, Integer> map = new ReplicatedMaps(new PayloadMapper()).map("stock",
			String.class, Integer.class);

	private final ChangeRing ring = new ChangeRing(0, new Signal(), 4, 100);

	@Test
	void consumedChangesUseAtMostAnEighthOfTheCapacity() {
		ChangeRing large = new ChangeRing(0, new Signal(), 64, 800);
		for (int i = 0; i < 10; i++) {
			large.add(change(i, 50));
		}
		large.readUpTo(4);
		large.add(change(10, 50));
		assertThat(large.start()).isEqualTo(4);
		large.readUpTo(11);
		large.add(change(11, 50));
		assertThat(large.start()).isEqualTo(10);
	}

	@Test
	void retainsLatestChangesAndReportsLastDroppedOpNumber() {
		for (int opNumber = 1; opNumber <= 6; opNumber++) {
			add(opNumber, 1);
		}
		assertThat(this.ring.start()).isEqualTo(2);
		assertThat(this.ring.end()).isEqualTo(6);
		assertThat(this.ring.get(1)).isNull();
		assertThat(this.ring.get(2)).extracting((entry) -> entry.change().opNumber()).isEqualTo(3L);
		assertThat(this.ring.droppedNumber()).isEqualTo(2);
		assertThat(this.ring.isAtGap(1)).isFalse();
	}

	@Test
	void isBoundedInBytesButAlwaysRetainsLatestChange() {
		add(1, 40);
		add(2, 40);
		add(3, 40);
		assertThat(this.ring.start()).isEqualTo(1);
		add(4, 1000);
		assertThat(this.ring.start()).isEqualTo(3);
		add(5, 100);
		assertThat(this.ring.start()).isEqualTo(4);
		assertThat(this.ring.get(4)).isNotNull();
	}

	@Test
	void consumedChangesAreTrimmedUnlessRingIsShared() {
		ChangeRing large = new ChangeRing(0, new Signal(), 1 << 13, Long.MAX_VALUE);
		for (int i = 0; i < 5000; i++) {
			large.add(change(i, 1));
		}
		large.readUpTo(4500);
		large.add(change(5000, 1));
		assertThat(large.start()).isEqualTo(4500 - 4096);
		large.setShared(true);
		large.readUpTo(5000);
		large.add(change(5001, 1));
		assertThat(large.start()).isEqualTo(4500 - 4096);
	}

	@Test
	void upToDateReaderSeesGapAfterRestart() {
		add(1, 1);
		long position = this.ring.end();
		this.ring.restart(7);
		this.ring.restart(7);
		assertThat(this.ring.end()).isEqualTo(position + 1);
		assertThat(this.ring.get(position)).isNull();
		assertThat(this.ring.isAtGap(position)).isTrue();
		assertThat(this.ring.droppedNumber()).isEqualTo(7);
		add(8, 1);
		assertThat(this.ring.get(this.ring.start())).isNotNull();
	}

	@Test
	void readerIsNotSlowBecauseOfTwoRestarts() {
		long position = this.ring.end();
		this.ring.restart(7);
		add(8, 1);
		this.ring.restart(9);
		assertThat(this.ring.isAtGap(position)).isTrue();
	}

	private void add(long opNumber, int bytes) {
		this.ring.add(change(opNumber, bytes));
	}

	private Change<?, ?> change(long opNumber, int bytes) {
		return Change.of(this.map, 0, new EncodedChange("stock", opNumber, new byte[bytes], null, null), null);
	}

}
