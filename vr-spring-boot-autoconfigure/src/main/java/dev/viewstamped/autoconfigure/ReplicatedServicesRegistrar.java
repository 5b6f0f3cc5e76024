package dev.viewstamped.autoconfigure;

import java.util.stream.Stream;

import dev.viewstamped.internal.proxy.ServiceProxyFactoryBean;
import dev.viewstamped.internal.spi.StartupException;

import org.springframework.beans.factory.FactoryBean;
import org.springframework.beans.factory.support.AbstractBeanDefinition;
import org.springframework.beans.factory.support.BeanDefinitionRegistry;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.context.annotation.ImportBeanDefinitionRegistrar;
import org.springframework.core.ResolvableType;
import org.springframework.core.annotation.MergedAnnotation;
import org.springframework.core.type.AnnotationMetadata;

/**
 * Registers the beans of {@link ImportReplicatedServices}.
 */
final class ReplicatedServicesRegistrar implements ImportBeanDefinitionRegistrar {

	@Override
	public void registerBeanDefinitions(AnnotationMetadata metadata, BeanDefinitionRegistry registry) {
		metadata.getAnnotations()
			.stream(ImportReplicatedServices.class)
			.flatMap((annotation) -> Stream.of(annotation.getClassArray(MergedAnnotation.VALUE)))
			.forEach((type) -> register(type, registry));
	}

	private static void register(Class<?> type, BeanDefinitionRegistry registry) {
		if (!type.isInterface()) {
			throw new StartupException(
					"@ImportReplicatedServices lists %s, which is not an interface".formatted(type.getName()),
					"List an interface that declares the handlers, or declare the class as an ordinary bean.");
		}
		String name = ServiceProxyFactoryBean.beanNameOf(type);
		if (!registry.containsBeanDefinition(name)) {
			RootBeanDefinition definition = new RootBeanDefinition(ServiceProxyFactoryBean.class);
			definition.setTargetType(ResolvableType.forClassWithGenerics(ServiceProxyFactoryBean.class, type));
			// Declare the object type, or else any lookup by type would instantiate the
			// factory bean, and with it the replica group
			definition.setAttribute(FactoryBean.OBJECT_TYPE_ATTRIBUTE, type);
			definition.getConstructorArgumentValues().addIndexedArgumentValue(0, type);
			definition.setAutowireMode(AbstractBeanDefinition.AUTOWIRE_CONSTRUCTOR);
			definition.setFallback(true);
			registry.registerBeanDefinition(name, definition);
		}
	}

}
