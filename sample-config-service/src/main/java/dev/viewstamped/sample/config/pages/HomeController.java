package dev.viewstamped.sample.config.pages;

import io.swagger.v3.oas.annotations.Hidden;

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

	@GetMapping("/")
	ResponseEntity<Resource> home() {
		return ResponseEntity.ok().contentType(MediaType.TEXT_HTML).body(new ClassPathResource("pages/index.html"));
	}

}
