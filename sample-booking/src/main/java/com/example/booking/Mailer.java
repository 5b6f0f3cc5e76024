package com.example.booking;

import java.util.UUID;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.stereotype.Component;

/**
 * Stands for a mail server, and only logs.
 */
@Component
class Mailer {

	private static final Logger logger = LoggerFactory.getLogger(Mailer.class);

	/**
	 * Send a mail.
	 * @param messageId the same for every attempt, so that duplicates can be dropped
	 */
	void send(UUID messageId, String address, String text) {
		logger.info("Mail {} to {}: {}", messageId, address, text);
	}

}
