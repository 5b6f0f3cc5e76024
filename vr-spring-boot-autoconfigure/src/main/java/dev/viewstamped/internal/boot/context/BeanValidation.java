package dev.viewstamped.internal.boot.context;

import dev.viewstamped.internal.handler.HandlerRegistry;
import dev.viewstamped.internal.map.CurrentHandler;
import dev.viewstamped.internal.template.CallValidator;
import dev.viewstamped.internal.template.validation.BeanCallValidator;
import jakarta.validation.Validator;
import org.jspecify.annotations.Nullable;

import org.springframework.beans.factory.DisposableBean;
import org.springframework.boot.validation.MessageInterpolatorFactory;
import org.springframework.context.ApplicationContext;
import org.springframework.util.function.SingletonSupplier;
import org.springframework.validation.beanvalidation.LocalValidatorFactoryBean;

/**
 * Validates the application's calls with its {@link Validator} bean, or with a default
 * validator if there is no such bean.
 */
public final class BeanValidation implements CallValidator.Factory, DisposableBean {

	private final ApplicationContext context;

	private @Nullable LocalValidatorFactoryBean defaultValidator;

	public BeanValidation(ApplicationContext context) {
		this.context = context;
	}

	@Override
	public CallValidator create(HandlerRegistry registry, CurrentHandler handlers) {
		return new BeanCallValidator(SingletonSupplier.of(this::findValidator)::obtain, registry, handlers);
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
	public synchronized void destroy() {
		if (this.defaultValidator != null) {
			this.defaultValidator.close();
		}
	}

}
