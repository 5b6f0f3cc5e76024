package dev.viewstamped.internal.transport.tomcat;

import java.io.IOException;
import java.nio.channels.SocketChannel;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.ReentrantLock;

import dev.viewstamped.internal.transport.websocket.ByteSocket;
import jakarta.servlet.ServletInputStream;
import jakarta.servlet.ServletOutputStream;
import jakarta.servlet.http.WebConnection;
import org.apache.tomcat.util.net.NioChannel;
import org.apache.tomcat.util.net.SocketWrapperBase;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.BDDMockito.given;
import static org.mockito.BDDMockito.then;
import static org.mockito.BDDMockito.willAnswer;
import static org.mockito.Mockito.mock;

/**
 * Tests for {@link TomcatUpgrade}.
 */
class TomcatUpgradeTests {

	@Test
	@Tag("thorough")
	void channelStaysOpenUntilTomcatHasFinishedTheUpgrade() throws IOException {
		try (SocketChannel channel = SocketChannel.open()) {
			NioChannel nio = mock();
			given(nio.getIOChannel()).willReturn(channel);
			ReentrantLock lock = mock();
			List<Boolean> openWhenLocked = new ArrayList<>();
			willAnswer((call) -> openWhenLocked.add(channel.isOpen())).given(lock).lock();
			SocketWrapperBase<NioChannel> wrapper = mock();
			given(wrapper.getSocket()).willReturn(nio);
			given(wrapper.getLock()).willReturn(lock);
			TomcatUpgrade upgrade = new TomcatUpgrade();
			upgrade.onTakeover(ByteSocket::close, Assertions::fail);
			upgrade.setSocketWrapper(wrapper);
			upgrade.init(mock());
			assertThat(openWhenLocked).containsExactly(true);
			assertThat(channel.isOpen()).isFalse();
			then(wrapper).should().close();
		}
	}

	@Test
	void connectionThatTomcatDoesNotReleaseIsNotTakenOver() {
		List<Throwable> reasons = new ArrayList<>();
		TomcatUpgrade upgrade = new TomcatUpgrade();
		upgrade.onTakeover((socket) -> {
			throw new AssertionError("taken");
		}, reasons::add);
		upgrade.init(new WebConnection() {
			@Override
			public ServletInputStream getInputStream() {
				throw new AssertionError("read");
			}

			@Override
			public ServletOutputStream getOutputStream() {
				throw new AssertionError("written");
			}

			@Override
			public void close() {
			}
		});
		assertThat(reasons).singleElement().asString().contains("Tomcat did not provide a socket");
		assertThat(upgrade.hasAsyncIO()).isFalse();
	}

}
