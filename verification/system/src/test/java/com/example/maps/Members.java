package com.example.maps;

import java.util.UUID;

import dev.viewstamped.CommandContext;
import dev.viewstamped.ReplicatedCommand;
import dev.viewstamped.ReplicatedMap;
import dev.viewstamped.ReplicatedQuery;
import dev.viewstamped.ReplicatedState;
import org.jspecify.annotations.Nullable;

import org.springframework.stereotype.Service;

@Service
public class Members {

	private final ReplicatedMap<String, Member> old;

	private final ReplicatedMap<UUID, Member> members;

	private final CommandContext context;

	Members(ReplicatedState state, CommandContext context) {
		this.old = state.map("members", String.class, Member.class).migrate("to-uuid", 1, this::move);
		this.members = state.map("members-by-uuid", UUID.class, Member.class);
		this.context = context;
	}

	private Member move(String id, Member member) {
		this.members.putUntil(UUID.fromString(id), member, this.old.expiresAt(id));
		this.old.remove(id);
		return member;
	}

	@ReplicatedCommand("members.save")
	public void save(UUID id, String mail) {
		if (this.context.level() >= 1) {
			this.members.put(id, new Member(mail));
			this.old.remove(id.toString());
		}
		else {
			this.old.put(id.toString(), new Member(mail));
		}
	}

	@ReplicatedQuery("members.find")
	public @Nullable String findMail(UUID id) {
		Member member = this.members.containsKey(id) ? this.members.get(id) : this.old.get(id.toString());
		return (member != null) ? member.mail() : null;
	}

	record Member(String mail) {
	}

}
