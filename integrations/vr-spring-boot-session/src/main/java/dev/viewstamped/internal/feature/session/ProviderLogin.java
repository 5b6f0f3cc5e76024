package dev.viewstamped.internal.feature.session;

import java.util.List;
import java.util.UUID;

import dev.viewstamped.internal.spi.codec.ByteReader;
import dev.viewstamped.internal.spi.codec.ByteWriter;
import dev.viewstamped.internal.spi.codec.MalformedDataException;

/**
 * The identifiers by which an OIDC provider's back-channel logout finds an HTTP session.
 * This object is set as a session attribute, but is stored in the session's metadata
 * instead.
 *
 * @param tags a {@link Digests digest} of each identifier
 */
public record ProviderLogin(List<UUID> tags) {

	/** The name of the session attribute under which to set a provider login. */
	public static final String ATTRIBUTE = ProviderLogin.class.getName();

	static final ProviderLogin NONE = new ProviderLogin(List.of());

	ProviderLogin(ByteReader in) throws MalformedDataException {
		this(in.readList(Integer.MAX_VALUE, ByteReader::readUuid));
	}

	void writeTo(ByteWriter out) {
		out.writeList(this.tags, ByteWriter::writeUuid);
	}

}
