package dev.viewstamped.internal.boot.config;

import java.util.List;

import dev.viewstamped.autoconfigure.VrConnectionDetails;
import dev.viewstamped.autoconfigure.VrProperties;

import org.springframework.core.env.Environment;

/**
 * {@link VrConnectionDetails} backed by {@link VrProperties}. If no members are
 * configured, the application forms a single-member group.
 */
public class PropertiesVrConnectionDetails implements VrConnectionDetails {

	private final VrProperties properties;

	private final Environment environment;

	private final String hostName;

	public PropertiesVrConnectionDetails(VrProperties properties, Environment environment, String hostName) {
		this.properties = properties;
		this.environment = environment;
		this.hostName = hostName;
	}

	@Override
	public List<String> getMembers() {
		if (!this.properties.members().isEmpty()) {
			return this.properties.members();
		}
		String address = this.properties.address();
		return List.of((address != null) ? address : this.hostName + ":" + TransportPort.of(this.environment).number());
	}

}
