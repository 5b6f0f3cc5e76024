package com.example.demo;

import dev.viewstamped.test.VrTest;
import org.junit.jupiter.api.Test;

import org.springframework.beans.factory.annotation.Autowired;

import static org.assertj.core.api.Assertions.assertThat;

@VrTest(Entries.class)
class EntriesTests {

	@Test
	void entryIsFoundOnceItWasPut(@Autowired Entries entries) {
		entries.put("colour", "blue");
		assertThat(entries.find("colour")).contains("blue");
	}

}
