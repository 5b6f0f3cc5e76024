package dev.viewstamped.jdbc.autoconfigure;

import java.util.UUID;

import javax.sql.DataSource;

import dev.viewstamped.internal.feature.jdbc.ArbiterDatabase;
import dev.viewstamped.internal.feature.jdbc.JdbcArbiter;
import dev.viewstamped.internal.spi.StartupException;
import dev.viewstamped.internal.spi.arbiter.Arbiter;

import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.boot.jdbc.DataSourceBuilder;
import org.springframework.boot.sql.init.dependency.DependsOnDatabaseInitialization;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Lazy;
import org.springframework.core.env.Environment;

/**
 * {@link EnableAutoConfiguration Auto-configuration} for
 * {@code vr.discovery.arbiter=jdbc}. The arbiter looks up the {@link DataSource} only
 * after all other beans exist, so that and its migrations may depend on the group.
 */
@AutoConfiguration
@ConditionalOnClass(DataSourceBuilder.class)
@ConditionalOnProperty(name = "vr.discovery.arbiter", havingValue = "jdbc")
@ConditionalOnMissingBean(Arbiter.class)
public final class VrJdbcAutoConfiguration {

	private static final String OWN_DATA_SOURCE = "vrArbiterDataSource";

	private static final int TIMEOUT_SECONDS = 2;

	@Bean
	@Lazy
	@DependsOnDatabaseInitialization
	ArbiterDatabase vrArbiterDatabase(BeanFactory beans) {
		DataSource dataSource = beans.containsBean(OWN_DATA_SOURCE) ? beans.getBean(OWN_DATA_SOURCE, DataSource.class)
				: beans.getBeanProvider(DataSource.class).getIfUnique();
		if (dataSource == null) {
			throw StartupException.ofProperty("vr.discovery.arbiter", "jdbc",
					"the application has no primary DataSource",
					"Declare one, or a DataSource bean named '" + OWN_DATA_SOURCE + "'.");
		}
		return new ArbiterDatabase(dataSource, TIMEOUT_SECONDS);
	}

	@Bean
	@Lazy
	JdbcArbiter vrJdbcArbiter(ObjectProvider<ArbiterDatabase> database, Environment environment) {
		return new JdbcArbiter(database::getObject,
				environment.resolvePlaceholders("${vr.group:${spring.application.name:vr}}@${vr.discovery.dns:}"),
				UUID::randomUUID);
	}

}
