package com.example.stored;

import java.io.File;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.net.InetAddress;
import java.net.URI;
import java.net.UnknownHostException;
import java.nio.ByteBuffer;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.sql.Time;
import java.sql.Timestamp;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.Month;
import java.time.MonthDay;
import java.time.OffsetDateTime;
import java.time.OffsetTime;
import java.time.Period;
import java.time.Year;
import java.time.YearMonth;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Calendar;
import java.util.Currency;
import java.util.Date;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Queue;
import java.util.Set;
import java.util.SortedSet;
import java.util.TimeZone;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.regex.Pattern;

import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.annotation.JsonIdentityInfo;
import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.annotation.ObjectIdGenerators;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.annotation.JsonSerialize;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.ser.std.ToStringSerializer;

import org.springframework.data.domain.PageRequest;
import org.springframework.data.domain.Sort;
import org.springframework.http.HttpMethod;
import org.springframework.http.HttpStatus;
import org.springframework.http.HttpStatusCode;
import org.springframework.http.MediaType;
import org.springframework.util.MimeType;
import org.springframework.util.unit.DataSize;

/**
 * One value of each kind that a Java application can store. The reference file pins the
 * JSON of each field under its name, so add fields, but never change one.
 */
@SuppressWarnings("JavaUtilDate")
public class JavaValues {

	String text = "a \"é\"\n";

	char letter = 'a';

	boolean flag = true;

	byte int8 = -1;

	short int16 = -300;

	int int32 = 70_000;

	long int64 = Long.MIN_VALUE;

	float float32 = 3.355445E7f;

	double float64 = 2e23;

	double wholeDouble = 2;

	double negativeZero = -0.0;

	double notANumber = Double.NaN;

	BigInteger bigInteger = BigInteger.TWO.pow(70);

	BigDecimal bigDecimal = new BigDecimal("19.90");

	Number number = 2e23;

	AtomicLong atomicLong = new AtomicLong(5);

	Quoted quotedNumbers = new Quoted(2e23, 3.355445E7f, List.of(2e23));

	UUID uuid = new UUID(1, 2);

	Colour constant = Colour.RED;

	Colour renamedConstant = Colour.GREY;

	Optional<String> optional = Optional.of("a");

	OptionalInt optionalInt = OptionalInt.of(1);

	OptionalLong optionalLong = OptionalLong.of(1);

	OptionalDouble optionalDouble = OptionalDouble.of(2e23);

	Instant instant = Instant.ofEpochMilli(1500);

	Duration duration = Duration.ofMillis(-1500);

	Period period = Period.of(1, 2, 3);

	Year year = Year.of(2020);

	YearMonth yearMonth = YearMonth.of(2020, 1);

	Month month = Month.MARCH;

	MonthDay monthDay = MonthDay.of(1, 2);

	DayOfWeek dayOfWeek = DayOfWeek.MONDAY;

	LocalDate localDate = LocalDate.of(2020, 1, 2);

	LocalTime localTime = LocalTime.of(3, 4);

	LocalDateTime localDateTime = this.localDate.atTime(this.localTime);

	ZoneOffset zoneOffset = ZoneOffset.ofHours(2);

	ZoneId zoneId = ZoneId.of("Europe/Berlin");

	ZoneId offsetAsZoneId = this.zoneOffset;

	OffsetTime offsetTime = this.localTime.atOffset(this.zoneOffset);

	OffsetDateTime offsetDateTime = this.localDateTime.atOffset(this.zoneOffset);

	ZonedDateTime zonedDateTime = this.localDateTime.atZone(this.zoneId);

	Date date = new Date(1500);

	Timestamp timestamp = new Timestamp(1500);

	Time sqlTime = Time.valueOf("03:04:05");

	TimeZone timeZone = TimeZone.getTimeZone(this.zoneId);

	Locale locale = Locale.forLanguageTag("zh-Hant-TW");

	Locale rootLocale = Locale.ROOT;

	Currency currency = Currency.getInstance("EUR");

	Charset charset = StandardCharsets.UTF_8;

	URI uri = URI.create("https://example.org/a?b");

	Pattern pattern = Pattern.compile("a+");

	InetAddress address = addressOf(null, new byte[] { (byte) 192, 0, 2, 1 });

	InetAddress ipv6Address = addressOf(null, HexFormat.of().parseHex("20010db8000000000000000000000001"));

	ByteBuffer byteBuffer = ByteBuffer.wrap(new byte[] { 1, 2 });

	byte[] bytes = { 1, 2 };

	char[] letters = { 'a', 'b' };

	int[] ints = { 1, 2 };

	float[] floats = { 3.355445E7f };

	double[] doubles = { 2e23, Double.POSITIVE_INFINITY };

	String[] texts = { "a" };

	List<String> list = List.of("b", "a");

	Set<String> set = Set.of("a");

	SortedSet<String> sortedSet = new TreeSet<>(this.list);

	EnumSet<Colour> enumSet = EnumSet.allOf(Colour.class);

	Queue<String> queue = new ArrayDeque<>(this.list);

	Map.Entry<String, Integer> entry = Map.entry("a", 1);

	Map<String, Object> untypedMap = Map.of("a", List.of(1, 2e23, true, "b"));

	JsonNode tree = JsonNodeFactory.instance.objectNode().put("a", 1);

	Map<Long, Integer> longKeys = Map.of(-1L, 1);

	Map<Double, Integer> doubleKeys = Map.of(2e23, 1);

	Map<Float, Integer> floatKeys = Map.of(3.355445E7f, 1);

	Map<BigDecimal, Integer> decimalKeys = Map.of(this.bigDecimal, 1);

	Map<UUID, Integer> uuidKeys = Map.of(this.uuid, 1);

	Map<Colour, Integer> constantKeys = Map.of(Colour.GREY, 1);

	Map<Month, Integer> monthKeys = Map.of(Month.MARCH, 1);

	Map<Instant, Integer> instantKeys = Map.of(this.instant, 1);

	Map<LocalDate, Integer> dateKeys = Map.of(this.localDate, 1);

	Map<ZoneId, Integer> zoneKeys = Map.of(this.zoneId, 1);

	Map<Currency, Integer> currencyKeys = Map.of(this.currency, 1);

	Map<Locale, Integer> localeKeys = Map.of(Locale.US, 1);

	Map<Locale, Integer> scriptKeys = Map.of(this.locale, 1);

	Map<Locale, Integer> rootLocaleKeys = Map.of(Locale.ROOT, 1);

	Circle record = new Circle(1.5);

	Shape sealedRecord = this.record;

	Shape sealedConstant = Unknown.UNKNOWN;

	Bean bean = new Bean();

	Pet openApiModel = new Cat();

	MimeType mimeType = MimeType.valueOf("text/plain");

	MediaType mediaType = MediaType.valueOf("text/plain;charset=UTF-8");

	Map<MediaType, Integer> mediaTypeKeys = Map.of(MediaType.APPLICATION_JSON, 1);

	HttpMethod httpMethod = HttpMethod.GET;

	HttpStatus httpStatus = HttpStatus.NOT_FOUND;

	HttpStatusCode statusCode = HttpStatus.NOT_FOUND;

	HttpStatusCode unknownStatusCode = HttpStatusCode.valueOf(599);

	DataSize dataSize = DataSize.ofKilobytes(1);

	Sort sort = Sort.by(Sort.Order.desc("a").ignoreCase().nullsLast(), Sort.Order.asc("b"));

	PageRequest pageRequest = PageRequest.of(1, 10, this.sort);

	PageRequest unsortedPageRequest = PageRequest.of(0, 1);

	InetAddress namedAddress = addressOf("example.org", new byte[] { (byte) 192, 0, 2, 1 });

	java.sql.Date sqlDate = new java.sql.Date(86_400_000);

	Calendar calendar = new Calendar.Builder().setTimeZone(TimeZone.getTimeZone("UTC")).setInstant(1500).build();

	File file = new File("/no/such/file");

	Path path = this.file.toPath();

	Class<?> type = String.class;

	AtomicReference<String> atomicReference = new AtomicReference<>("a");

	EnumMap<Colour, Integer> enumMap = new EnumMap<>(this.constantKeys);

	Node identifiedObject = new Node();

	Printed printedNumber = new Printed(2e23);

	private static InetAddress addressOf(@Nullable String host, byte[] address) {
		try {
			return InetAddress.getByAddress(host, address);
		}
		catch (UnknownHostException ex) {
			throw new IllegalArgumentException(ex);
		}
	}

	public enum Colour {

		RED, @JsonProperty("GRAY")
		GREY

	}

	record Quoted(@JsonFormat(shape = JsonFormat.Shape.STRING) double wide,
			@JsonFormat(shape = JsonFormat.Shape.STRING) Float narrow,
			@JsonFormat(shape = JsonFormat.Shape.STRING) List<Double> many) {
	}

	record Printed(@JsonSerialize(using = ToStringSerializer.class) double number) {
	}

	sealed interface Shape {

	}

	record Circle(double radius) implements Shape {
	}

	enum Unknown implements Shape {

		UNKNOWN

	}

	@JsonIdentityInfo(generator = ObjectIdGenerators.IntSequenceGenerator.class)
	static class Node {

		private Node next = this;

		@Override
		public String toString() {
			return "cycle: " + (this.next == this);
		}

	}

	static class Bean {

		private String name = "a";

		private final List<Month> months = new ArrayList<>(List.of(Month.MAY));

		private transient int cached = 1;

		@Override
		public String toString() {
			return this.name + this.months + this.cached;
		}

	}

	/** The annotations are those that OpenAPI Generator writes. */
	@JsonIgnoreProperties(value = "pet_type", allowSetters = true)
	@JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "pet_type", visible = true)
	@JsonSubTypes(@JsonSubTypes.Type(value = Cat.class, name = "cat"))
	public static class Pet {

		private String petType = "cat";

		@JsonProperty("pet_type")
		public String getPetType() {
			return this.petType;
		}

		public void setPetType(String petType) {
			this.petType = petType;
		}

	}

	public static class Cat extends Pet {

		private int lives = 9;

		@Override
		public String toString() {
			return getPetType() + this.lives;
		}

	}

}
