package dev.viewstamped.test;

import java.util.ArrayList;
import java.util.List;

import org.springframework.boot.test.autoconfigure.TestSliceTestContextBootstrapper;
import org.springframework.test.context.ContextCustomizerFactory;
import org.springframework.test.context.MergedContextConfiguration;
import org.springframework.test.context.TestContextBootstrapper;
import org.springframework.test.context.TestExecutionListener;

/**
 * {@link TestContextBootstrapper} for {@link VrTest @VrTest}.
 */
class VrTestContextBootstrapper extends TestSliceTestContextBootstrapper<VrTest> {

	@Override
	protected void processPropertySourceProperties(MergedContextConfiguration mergedConfig, List<String> properties) {
		super.processPropertySourceProperties(mergedConfig, properties);
		properties.add("spring.main.web-application-type=none");
	}

	@Override
	protected List<TestExecutionListener> getDefaultTestExecutionListeners() {
		List<TestExecutionListener> listeners = new ArrayList<>(super.getDefaultTestExecutionListeners());
		listeners.add(new StateResetTestExecutionListener());
		return listeners;
	}

	@Override
	protected List<ContextCustomizerFactory> getContextCustomizerFactories() {
		List<ContextCustomizerFactory> factories = new ArrayList<>(super.getContextCustomizerFactories());
		factories.add((testClass, _) -> SliceBeans.of(testClass));
		return factories;
	}

}
