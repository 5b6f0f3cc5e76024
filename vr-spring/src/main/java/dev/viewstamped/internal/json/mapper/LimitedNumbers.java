package dev.viewstamped.internal.json.mapper;

import java.math.BigDecimal;
import java.math.BigInteger;

import tools.jackson.core.JsonGenerator;
import tools.jackson.core.util.JsonGeneratorDelegate;
import tools.jackson.databind.DatabindException;

/**
 * Refuses to write a number whose conversion to text and back would take seconds.
 */
public final class LimitedNumbers extends JsonGeneratorDelegate {

	public static final int MAX_DIGITS = 20_000;

	private static final BigInteger LIMIT = BigInteger.TEN.pow(MAX_DIGITS);

	LimitedNumbers(JsonGenerator generator) {
		super(generator, false);
	}

	@Override
	public JsonGenerator writeNumber(BigInteger value) {
		check(value);
		return super.writeNumber(value);
	}

	@Override
	public JsonGenerator writeNumber(BigDecimal value) {
		check(value.unscaledValue());
		return super.writeNumber(value);
	}

	private void check(BigInteger digits) {
		if (digits.abs().compareTo(LIMIT) >= 0) {
			throw new TooManyDigitsException();
		}
	}

	/** The refusal, whose message includes the remedy. */
	@SuppressWarnings("serial")
	static final class TooManyDigitsException extends DatabindException {

		TooManyDigitsException() {
			super("a number has more than %s digits. Keep it as a String or a byte[]".formatted(MAX_DIGITS));
		}

	}

}
