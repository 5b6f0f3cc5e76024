package dev.viewstamped.internal.boot.context;

import java.util.List;

import dev.viewstamped.internal.group.GroupExtension;
import dev.viewstamped.internal.group.ReplicaGroup;
import dev.viewstamped.internal.handler.CandidateBean;
import dev.viewstamped.internal.template.validation.BeanCallValidator;
import jakarta.validation.Validator;
import org.jspecify.annotations.Nullable;

import org.springframework.boot.validation.MessageInterpolatorFactory;
import org.springframework.context.ApplicationContext;
import org.springframework.util.function.SingletonSupplier;
import org.springframework.validation.beanvalidation.LocalValidatorFactoryBean;

/**
 * Validates the application's calls with its {@link Validator} bean, or with a default
 * validator if there is no such bean.
 */
public final class ValidationExtension implements GroupExtension {

	private final ReplicaGroup group;

	private final ApplicationContext context;

	private @Nullable LocalValidatorFactoryBean defaultValidator;

	public ValidationExtension(ReplicaGroup group, ApplicationContext context) {
		this.group = group;
		this.context = context;
	}

	@Override
	public void register(List<CandidateBean> beans) {
		this.group.template()
			.setValidator(new BeanCallValidator(SingletonSupplier.of(this::findValidator)::obtain,
					this.group.handlers(), this.group.maps().handlers()));
	}

	private Validator findValidator() {
		return this.context.getBeanProvider(Validator.class).getIfUnique(this::createValidator);
	}

	private synchronized Validator createValidator() {
		LocalValidatorFactoryBean validator = new LocalValidatorFactoryBean();
		validator.setApplicationContext(this.context);
		validator.setMessageInterpolator(new MessageInterpolatorFactory(this.context).getObject());
		validator.afterPropertiesSet();
		this.defaultValidator = validator;
		return validator;
	}

	@Override
	public synchronized void stop() {
		if (this.defaultValidator != null) {
			this.defaultValidator.close();
		}
	}

}
