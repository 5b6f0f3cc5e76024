package com.example.locks;

import dev.viewstamped.LeaderLifecycle;
import org.springframework.stereotype.Component;

@Component
class Importer implements LeaderLifecycle {

	@Override
	public void start(long fencingToken) {
		System.out.println("This instance is importing, with fencing token " + fencingToken);
	}

	@Override
	public void stop() {
		System.out.println("This instance stopped importing");
	}

}
