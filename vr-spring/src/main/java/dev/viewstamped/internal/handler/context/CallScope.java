package dev.viewstamped.internal.handler.context;

/**
 * The tracing and security scope of a call, at its caller or around its handler.
 */
public interface CallScope extends AutoCloseable {

	/** The scope of a call that has no context to set up and nothing to record. */
	CallScope NONE = new CallScope() {

		@Override
		public void failed(Throwable failure) {
		}

		@Override
		public void close() {
		}

	};

	void failed(Throwable failure);

	@Override
	void close();

}
