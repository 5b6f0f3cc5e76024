package dev.viewstamped.internal.protocol.state;

import java.util.HexFormat;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link WriteSetWriter}. The map tests cover reading its output.
 */
class WriteSetWriterTests {

	@Test
	void encodingMatchesEarlierVersions() {
		WriteSetWriter out = new WriteSetWriter("put", new byte[] { 1 });
		byte[] before = new byte[300];
		byte[] value = before.clone();
		value[200] = 7;
		out.put("m", new byte[] { 2 }, value, before);
		out.put("m", new byte[] { 3 }, new byte[] { 4, 5 }, null);
		out.remove("n", new byte[] { 6 }, new byte[] { 7 });
		assertThat(HexFormat.of().formatHex(out.toByteArray()))
			.isEqualTo("037075740101016d010202c80163010700010301020405016e010600");
	}

}
