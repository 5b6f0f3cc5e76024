package dev.viewstamped.benchmark.shop;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.ExecutionException;
import java.util.function.Predicate;

import dev.viewstamped.benchmark.LoadAgent;
import dev.viewstamped.benchmark.Settings;

import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.security.config.annotation.web.builders.HttpSecurity;
import org.springframework.security.core.userdetails.User;
import org.springframework.security.core.userdetails.UserDetailsService;
import org.springframework.security.web.SecurityFilterChain;

/**
 * One instance of a Spring MVC application with Spring Security and Actuator. Each system
 * supplies its sessions, its cache, its {@link Locks} and its {@link RateLimit}.
 */
@EnableAutoConfiguration
@EnableCaching
@Import({ ShopController.class, RecordController.class, Products.class, Products.Catalog.class })
public class Shop {

	/** The name of the cache that the instances share. */
	public static final String CACHE = "products";

	/**
	 * Run an instance, and answer each line of the input with its role. Halt the process
	 * when the input ends.
	 * @param system the configuration of a system
	 * @param args the number of the instance
	 * @param isPrimary whether a failure of this instance is the worst case
	 * @throws IOException if the input cannot be read
	 */
	public static void run(Class<?> system, String[] args, Predicate<ApplicationContext> isPrimary) throws IOException {
		System.setProperty("server.port", Integer.toString(Settings.port(Integer.parseInt(args[0]))));
		System.setProperty("server.address", "127.0.0.1");
		System.setProperty("server.tomcat.max-keep-alive-requests", "-1");
		System.setProperty("server.tomcat.keep-alive-timeout", "-1");
		System.setProperty("spring.main.banner-mode", "off");
		ApplicationContext context = SpringApplication.run(new Class<?>[] { Shop.class, system }, args);
		BufferedReader in = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
		for (String line = in.readLine(); line != null; line = in.readLine()) {
			System.out.println(
					LoadAgent.PREFIX + (line.startsWith("turn ") ? turn(context.getBean(ApiJobs.class), line.split(" "))
							: "role " + (isPrimary.test(context) ? "PRIMARY" : "OTHER")));
		}
		Runtime.getRuntime().halt(0);
	}

	private static String turn(ApiJobs jobs, String[] words) {
		try {
			return "rate " + jobs.turn(words[1], words[2], Integer.parseInt(words[3]), Integer.parseInt(words[4]),
					Long.parseLong(words[5]));
		}
		catch (InterruptedException | ExecutionException | RuntimeException ex) {
			ex.printStackTrace();
			return "failed " + ex;
		}
	}

	@Bean
	SecurityFilterChain security(HttpSecurity http) {
		return http
			.authorizeHttpRequests(
					(requests) -> requests.requestMatchers("/cart").authenticated().anyRequest().permitAll())
			.formLogin((login) -> login.loginPage("/login"))
			.csrf((csrf) -> csrf.ignoringRequestMatchers("/api/**"))
			.build();
	}

	/** Password hashing would hide the cost of the sessions. */
	@Bean
	UserDetailsService users() {
		return (name) -> User.withUsername(name).password("{noop}secret").roles("CUSTOMER").build();
	}

}
