package dev.viewstamped.internal.transport;

import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link DnsLookup}. {@code DiscoveryVerification} uses a real name server.
 */
class DnsLookupTests {

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			search a.local local,options ndots:5 | shop.x | shop.x.a.local shop.x.local shop.x
			search a.local                       | shop.x | shop.x shop.x.a.local
			search a,domain b ;c                 | shop   | shop.b shop
			search a,options edns0 ndots:0       | shop   | shop shop.a
			search .                             | shop   | shop
			search a                             | shop.  | shop.
			""")
	void searchDomainsApplyAsInTheSystemResolver(String lines, String name, String expected, @TempDir Path directory)
			throws IOException {
		Path file = Files.writeString(directory.resolve("resolv.conf"), lines.replace(',', '\n'));
		assertThat(new DnsLookup(file).candidates(name)).containsExactly(expected.split(" "));
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			10.0.0.1 fd00::1 | false | 10.0.0.1
			10.0.0.1 fd00::1 | true  | [fd00:0:0:0:0:0:0:1]
			10.0.0.1         | true  | 10.0.0.1
			fd00::1          | false | [fd00:0:0:0:0:0:0:1]
			""")
	void answerHasOnlyThePreferredFamily(String records, boolean prefersIpv6, String expected) throws IOException {
		List<InetAddress> found = new ArrayList<>();
		for (String address : records.split(" ", -1)) {
			found.add(InetAddress.getByName(address));
		}
		assertThat(DnsLookup.answer("shop", found, prefersIpv6).addresses()).containsExactly(expected);
	}

}
