package dev.viewstamped.sample.config.security;

import jakarta.servlet.http.HttpServletRequest;

import org.springframework.security.web.firewall.FirewalledRequest;
import org.springframework.security.web.firewall.StrictHttpFirewall;

/**
 * Spring Security's strict firewall, except for the API, whose paths end in keys that may
 * contain any character. The exception is safe because Spring Security and Spring MVC
 * both match the path as it was sent, so such a path only ever reaches the API's
 * controllers, and these check permissions on the names that they have parsed.
 */
class ApiFirewall extends StrictHttpFirewall {

	static boolean isForApi(HttpServletRequest request) {
		String path = request.getRequestURI();
		return path.startsWith(request.getContextPath() + "/api/")
				|| path.startsWith(request.getContextPath() + "/config-server/");
	}

	@Override
	public FirewalledRequest getFirewalledRequest(HttpServletRequest request) {
		if (!isForApi(request)) {
			return super.getFirewalledRequest(request);
		}
		return new FirewalledRequest(request) {

			@Override
			public void reset() {
			}

		};
	}

}
