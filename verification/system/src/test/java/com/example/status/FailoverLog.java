package com.example.status;

import dev.viewstamped.GroupEvent;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;

import org.springframework.context.event.EventListener;
import org.springframework.stereotype.Component;

@Component
class FailoverLog {

	private static final Log logger = LogFactory.getLog(FailoverLog.class);

	@EventListener
	void onRoleChanged(GroupEvent.RoleChanged event) {
		logger.info(event.current().isPrimary() ? "This instance is the primary" : "This instance is not the primary");
	}

}
