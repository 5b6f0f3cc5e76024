package com.example.backups;

import java.nio.file.Path;

import dev.viewstamped.test.VrBackupCheck;
import dev.viewstamped.test.VrTest;
import org.junit.jupiter.api.Test;

import org.springframework.beans.factory.annotation.Autowired;

@VrTest
class CompatibilityTests {

	@Test
	void readsTheStateOfThePreviousRelease(@Autowired VrBackupCheck check) {
		check.assertReadable(Path.of("src/test/resources/backups/orders-1.4.vrbackup"));
	}

}
