#!/usr/bin/env bash
# spring-context 7.1.0 (Spring Boot 4.2.0): the advice of @ConcurrencyLimit and @Retryable runs
# before an advisor that is PriorityOrdered with HIGHEST_PRECEDENCE, even with
# @EnableResilientMethods(order = LOWEST_PRECEDENCE). That attribute orders the bean
# post-processors, which insert their advice at the front of an existing proxy.
#
# Seen: the advisor is the last of three, and runs three times for one call with two retries.
set -euo pipefail

work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
cd "$work"

cat > pom.xml <<'POM'
<project>
	<modelVersion>4.0.0</modelVersion>
	<groupId>finding</groupId>
	<artifactId>finding</artifactId>
	<version>1</version>
	<dependencyManagement>
		<dependencies>
			<dependency>
				<groupId>org.springframework.boot</groupId>
				<artifactId>spring-boot-dependencies</artifactId>
				<version>4.2.0</version>
				<type>pom</type>
				<scope>import</scope>
			</dependency>
		</dependencies>
	</dependencyManagement>
	<dependencies>
		<dependency>
			<groupId>org.springframework.boot</groupId>
			<artifactId>spring-boot</artifactId>
		</dependency>
	</dependencies>
</project>
POM
mvn -q -B org.apache.maven.plugins:maven-dependency-plugin:3.9.0:copy-dependencies -DoutputDirectory=lib

cat > Ordering.java <<'JAVA'
import java.lang.reflect.Method;

import org.aopalliance.intercept.MethodInterceptor;
import org.springframework.aop.config.AopConfigUtils;
import org.springframework.aop.framework.Advised;
import org.springframework.aop.support.StaticMethodMatcherPointcutAdvisor;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Role;
import org.springframework.core.Ordered;
import org.springframework.core.PriorityOrdered;
import org.springframework.resilience.annotation.ConcurrencyLimit;
import org.springframework.resilience.annotation.EnableResilientMethods;
import org.springframework.resilience.annotation.Retryable;

@EnableResilientMethods(order = Ordered.LOWEST_PRECEDENCE)
public class Ordering {

	static int advised;

	static int attempts;

	static class First extends StaticMethodMatcherPointcutAdvisor implements PriorityOrdered {

		First() {
			super((MethodInterceptor) (call) -> {
				advised++;
				return call.proceed();
			});
			setOrder(HIGHEST_PRECEDENCE);
		}

		@Override
		public boolean matches(Method method, Class<?> type) {
			return method.getDeclaringClass() == Service.class;
		}

	}

	public static class Service {

		@ConcurrencyLimit(1)
		@Retryable(delay = 1)
		public void call() {
			if (++attempts < 3) {
				throw new IllegalStateException("Try again");
			}
		}

	}

	@Bean
	@Role(BeanDefinition.ROLE_INFRASTRUCTURE)
	static First first() {
		return new First();
	}

	public static void main(String[] args) {
		try (AnnotationConfigApplicationContext context = new AnnotationConfigApplicationContext()) {
			AopConfigUtils.registerAutoProxyCreatorIfNecessary(context);
			context.register(Ordering.class, Service.class);
			context.refresh();
			Service service = context.getBean(Service.class);
			Advised proxy = (Advised) service;
			int position = proxy.indexOf(context.getBean(First.class)) + 1;
			System.out.println("advisor position: " + position + " of " + proxy.getAdvisorCount());
			service.call();
			System.out.println("advisor runs: " + advised);
		}
	}

}
JAVA
javac -cp 'lib/*' Ordering.java
java -cp 'lib/*:.' Ordering > log
grep '^advisor ' log | tee output

diff output - <<'EXPECTED'
advisor position: 3 of 3
advisor runs: 3
EXPECTED
