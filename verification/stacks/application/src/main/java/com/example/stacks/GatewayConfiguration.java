package com.example.stacks;

import java.util.Arrays;

import reactor.blockhound.BlockHound;
import reactor.blockhound.BlockingMethod;
import reactor.blockhound.integration.BlockHoundIntegration;

import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.context.annotation.Configuration;

/**
 * Reports each call that blocks a thread of Netty or Reactor in the gateway, which has
 * Spring Security's default form login.
 */
@Configuration(proxyBeanMethods = false)
@ConditionalOnClass(name = "reactor.blockhound.BlockHound")
public class GatewayConfiguration {

	public GatewayConfiguration() {
		BlockHound.install(new Reporter());
	}

	private static final class Reporter implements BlockHoundIntegration {

		@Override
		public void applyTo(BlockHound.Builder builder) {
			builder.allowBlockingCallsInside(Reporter.class.getName(), "report")
				.blockingMethodCallback(Reporter::report);
		}

		private static void report(BlockingMethod method) {
			System.out.println("Blocked by " + method + " at " + Arrays.toString(new Throwable().getStackTrace()));
		}

	}

}
