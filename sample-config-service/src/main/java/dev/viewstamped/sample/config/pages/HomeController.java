package dev.viewstamped.sample.config.pages;

import java.io.IOException;
import java.nio.charset.StandardCharsets;

import io.swagger.v3.oas.annotations.Hidden;

import org.springframework.boot.actuate.autoconfigure.web.server.ManagementPortType;
import org.springframework.core.env.Environment;
import org.springframework.core.io.ByteArrayResource;
import org.springframework.core.io.ClassPathResource;
import org.springframework.core.io.Resource;
import org.springframework.http.MediaType;
import org.springframework.http.ResponseEntity;
import org.springframework.stereotype.Controller;
import org.springframework.web.bind.annotation.GetMapping;

/**
 * Serves the one HTML document of the pages, whatever the client accepts.
 */
@Controller
@Hidden
class HomeController {

	private static final String CONSOLE_LINK = "<a href=\"vr-console/\">Console</a>";

	private final byte[] document;

	HomeController(Environment environment) throws IOException {
		String html = new ClassPathResource("pages/index.html").getContentAsString(StandardCharsets.UTF_8);
		// A browser often cannot reach a separate management port, so it gets no link
		boolean samePort = ManagementPortType.get(environment) == ManagementPortType.SAME;
		this.document = (samePort ? html : html.replace(CONSOLE_LINK, "Console")).getBytes(StandardCharsets.UTF_8);
	}

	@GetMapping("/")
	ResponseEntity<Resource> home() {
		return ResponseEntity.ok().contentType(MediaType.TEXT_HTML).body(new ByteArrayResource(this.document));
	}

}
