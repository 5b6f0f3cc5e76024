package dev.viewstamped.sample.config.security;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import org.springframework.security.core.GrantedAuthority;
import org.springframework.security.core.authority.AuthorityUtils;

/**
 * The claim in which an identity provider lists a user's roles.
 *
 * @param name the name of the claim, or the names of nested claims separated by dots
 */
record RolesClaim(String name) {

	List<GrantedAuthority> authoritiesIn(Map<String, Object> claims) {
		Object value = claims.containsKey(this.name) ? claims.get(this.name) : nested(claims);
		Stream<?> values = (value instanceof Collection<?> list) ? list.stream()
				: (value instanceof String text) ? Stream.of(text.split("[,\\s]+")) : Stream.empty();
		return AuthorityUtils.createAuthorityList(values.map(String::valueOf).filter(Role::isAuthority).toList());
	}

	private @Nullable Object nested(Map<String, Object> claims) {
		Object value = claims;
		for (String part : this.name.split("\\.")) {
			value = (value instanceof Map<?, ?> map) ? map.get(part) : null;
		}
		return value;
	}

}
