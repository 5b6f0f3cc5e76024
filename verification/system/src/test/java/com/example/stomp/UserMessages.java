package com.example.stomp;

import dev.viewstamped.CommandContext;
import dev.viewstamped.ReplicatedCommand;
import dev.viewstamped.ReplicatedEventListener;
import dev.viewstamped.ReplicatedEventListener.Delivery;

import org.springframework.messaging.simp.SimpMessagingTemplate;
import org.springframework.stereotype.Service;

@Service
class UserMessages {

	private final SimpMessagingTemplate sockets;

	private final CommandContext context;

	UserMessages(SimpMessagingTemplate sockets, CommandContext context) {
		this.sockets = sockets;
		this.context = context;
	}

	@ReplicatedCommand("messages.send")
	public void send(String user, String text) {
		this.context.publish(new UserMessage(user, text));
	}

	@ReplicatedEventListener(delivery = Delivery.EVERY_INSTANCE)
	void deliver(UserMessage message) {
		this.sockets.convertAndSendToUser(message.user(), "/queue/messages", message.text());
	}

	record UserMessage(String user, String text) {
	}

}
