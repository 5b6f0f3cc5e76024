package dev.viewstamped.autoconfigure;

import java.util.Set;

import org.springframework.boot.actuate.endpoint.Show;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * Configuration properties for the {@code vr} Actuator endpoint.
 *
 * @param showValues When to show the application's data, such as the entries of maps, the
 * names of locks, the arguments of timers, events and failure messages.
 * @param roles Roles of which a user needs one for backups and write operations, and to
 * be authorized to be shown the application's data. When empty, only the application's
 * rules restrict the operations, and all authenticated users are authorized.
 * @param allowCorrections Whether operators may replace and delete single entries of the
 * application's maps. They also need unrestricted access, and must be shown the
 * application's data.
 */
@ConfigurationProperties("management.endpoint.vr")
public record VrEndpointProperties(@DefaultValue("never") Show showValues, @DefaultValue Set<String> roles,
		@DefaultValue("false") boolean allowCorrections) {

}
