package dev.viewstamped.test;

import org.springframework.core.Ordered;
import org.springframework.test.annotation.DirtiesContext.HierarchyMode;
import org.springframework.test.context.TestContext;
import org.springframework.test.context.support.AbstractTestExecutionListener;
import org.springframework.test.context.support.DependencyInjectionTestExecutionListener;

/**
 * Resets the state before each method of a {@link VrTest}, and also after it, so that no
 * timer or delivery outlives its test.
 */
class StateResetTestExecutionListener extends AbstractTestExecutionListener {

	/**
	 * Return the lowest precedence, so that after a test the state is reset before the
	 * mocks are. Calls that mocks receive during the reset then do not leak into the next
	 * test.
	 */
	@Override
	public int getOrder() {
		return Ordered.LOWEST_PRECEDENCE;
	}

	@Override
	public void beforeTestMethod(TestContext testContext) {
		reset(testContext);
	}

	@Override
	public void afterTestMethod(TestContext testContext) {
		if (testContext.hasApplicationContext()) {
			reset(testContext);
		}
	}

	private static void reset(TestContext testContext) {
		StateReset reset = testContext.getApplicationContext().getBean(StateReset.class);
		try {
			reset.run();
		}
		catch (RuntimeException ex) {
			// Discard the context, so that later tests get a new group
			testContext.markApplicationContextDirty(HierarchyMode.CURRENT_LEVEL);
			testContext.setAttribute(DependencyInjectionTestExecutionListener.REINJECT_DEPENDENCIES_ATTRIBUTE, true);
			throw ex;
		}
	}

}
