package dev.viewstamped.sample.config.secret;

import java.util.Map;

import org.jspecify.annotations.Nullable;

import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * The keys that encrypt secrets. They are never part of the replicated state.
 *
 * @param keys The keys by ID. Each has 32 random bytes in Base64.
 * @param activeKey ID of the key that encrypts new secrets. Optional if there is only one
 * key.
 */
@ConfigurationProperties("config.secrets")
record SecretProperties(@DefaultValue Map<String, String> keys, @Nullable String activeKey) {

	@Override
	public String toString() {
		return "SecretProperties[keys=" + this.keys.keySet() + ", activeKey=" + this.activeKey + "]";
	}

}
