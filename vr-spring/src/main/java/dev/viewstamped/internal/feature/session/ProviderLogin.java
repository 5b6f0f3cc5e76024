package dev.viewstamped.internal.feature.session;

import java.util.List;
import java.util.UUID;

import dev.viewstamped.internal.protocol.codec.ByteReader;
import dev.viewstamped.internal.protocol.codec.ByteWriter;
import dev.viewstamped.internal.protocol.codec.MalformedDataException;

/**
 * The names under which an identity provider can end a session. Set as an attribute, it
 * is saved together with the login, and is no attribute afterwards.
 *
 * @param tags a {@link Digests digest} of each name
 */
public record ProviderLogin(List<UUID> tags) {

	/** The name under which to set it. */
	public static final String ATTRIBUTE = ProviderLogin.class.getName();

	static final ProviderLogin NONE = new ProviderLogin(List.of());

	ProviderLogin(ByteReader in) throws MalformedDataException {
		this(in.readList(Integer.MAX_VALUE, ByteReader::readUuid));
	}

	void writeTo(ByteWriter out) {
		out.writeList(this.tags, ByteWriter::writeUuid);
	}

}
