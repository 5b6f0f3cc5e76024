package com.example.testing;

import org.apache.commons.logging.LogFactory;

import org.springframework.stereotype.Component;

@Component
class Mailer {

	void send(String customer, String text) {
		LogFactory.getLog(Mailer.class).info("To " + customer + ": " + text);
	}

}
