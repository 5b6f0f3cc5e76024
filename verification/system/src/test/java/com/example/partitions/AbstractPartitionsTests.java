package com.example.partitions;

import dev.viewstamped.VrOperations;
import dev.viewstamped.test.VrTest;
import dev.viewstamped.test.VrTestClock;

import org.springframework.beans.factory.annotation.Autowired;

/**
 * Lets the tests of this package share one application context.
 */
@VrTest(handlers = { Bank.class, BankReport.class, PointsTests.PointsWithOldEntries.class, Scripts.class },
		properties = "vr.application.level=1")
abstract class AbstractPartitionsTests {

	@Autowired
	VrOperations vr;

	@Autowired
	VrTestClock clock;

}
