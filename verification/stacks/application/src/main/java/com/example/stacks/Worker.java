package com.example.stacks;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.viewstamped.VrException;
import dev.viewstamped.VrOperations;

import org.springframework.beans.factory.DisposableBean;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.autoconfigure.condition.ConditionalOnNotWebApplication;
import org.springframework.stereotype.Component;

/**
 * The ledger without a web stack. The JDK's server stands in for a message broker.
 */
@Component
@ConditionalOnNotWebApplication
public class Worker implements DisposableBean {

	private final VrOperations vr;

	private final HttpServer jobs;

	public Worker(VrOperations vr, @Value("${server.port}") int port) throws IOException {
		this.vr = vr;
		this.jobs = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), port), 0);
		this.jobs.createContext("/ledger", this::run);
		this.jobs.start();
	}

	private void run(HttpExchange job) throws IOException {
		String number = job.getRequestURI().getPath().replaceAll("\\D", "");
		try {
			reply(job, 200, number.isEmpty() ? this.vr.query(new Ledger.Entries())
					: this.vr.execute(new Ledger.Append(Integer.parseInt(number))));
		}
		catch (VrException | IllegalStateException ex) {
			reply(job, 503, ex);
		}
	}

	private static void reply(HttpExchange job, int status, Object result) throws IOException {
		try (job) {
			job.sendResponseHeaders(status, 0);
			job.getResponseBody().write(result.toString().getBytes(StandardCharsets.UTF_8));
		}
	}

	@Override
	public void destroy() {
		this.jobs.stop(0);
	}

}
