package dev.viewstamped.internal.json.form;

import java.util.List;

import org.jspecify.annotations.Nullable;

import org.springframework.data.domain.PageRequest;
import org.springframework.data.domain.Sort;
import org.springframework.http.HttpMethod;
import org.springframework.http.HttpStatus;
import org.springframework.http.HttpStatusCode;
import org.springframework.http.MediaType;
import org.springframework.util.MimeType;
import org.springframework.util.unit.DataSize;

/**
 * The conversions for the classes of Spring that applications commonly store. Spring Web
 * and Spring Data are optional, so the nested classes are loaded only for their types.
 */
final class SpringConversions {

	private SpringConversions() {
	}

	static @Nullable Conversion find(Class<?> type) {
		if (type == MimeType.class) {
			return Conversion.of(MimeType.class, String.class, MimeType::toString, MimeType::valueOf).exact();
		}
		if (type == DataSize.class) {
			return Conversion.of(DataSize.class, String.class, (size) -> size.toBytes() + "B", DataSize::parse).exact();
		}
		return switch (type.getPackageName()) {
			case "org.springframework.http" -> Web.find(type);
			case "org.springframework.data.domain" -> Data.find(type);
			default -> null;
		};
	}

	private static final class Web {

		static @Nullable Conversion find(Class<?> type) {
			if (type == MediaType.class) {
				return Conversion.of(MediaType.class, String.class, MediaType::toString, MediaType::valueOf).exact();
			}
			if (type == HttpMethod.class) {
				return Conversion.of(HttpMethod.class, String.class, HttpMethod::name, HttpMethod::valueOf);
			}
			// A code is the name of its constant, or a number if it has none
			if (HttpStatusCode.class.isAssignableFrom(type) && !type.isEnum()) {
				return Conversion.of(HttpStatusCode.class, Object.class,
						(code) -> (code instanceof HttpStatus constant) ? constant.name() : code.value(),
						(code) -> (code instanceof String name) ? HttpStatus.valueOf(name)
								: HttpStatusCode.valueOf((Integer) code));
			}
			return null;
		}

	}

	private static final class Data {

		static @Nullable Conversion find(Class<?> type) {
			if (type == PageRequest.class) {
				return Conversion.of(PageRequest.class, StoredPage.class,
						(page) -> new StoredPage(page.getPageNumber(), page.getPageSize(), page.getSort()),
						(page) -> PageRequest.of(page.pageNumber(), page.pageSize(), page.sort()));
			}
			if (type == Sort.class) {
				return Conversion.of(Sort.class, StoredSort.class, (sort) -> new StoredSort(sort.toList()),
						(sort) -> Sort.by(sort.orders()));
			}
			if (type == Sort.Order.class) {
				return Conversion.of(Sort.Order.class, StoredOrder.class,
						(order) -> new StoredOrder(order.getDirection(), order.getProperty(), order.isIgnoreCase(),
								order.getNullHandling()),
						(order) -> new Sort.Order(order.direction(), order.property(), order.ignoreCase(),
								order.nullHandling()));
			}
			return null;
		}

	}

	record StoredPage(int pageNumber, int pageSize, Sort sort) {
	}

	record StoredSort(List<Sort.Order> orders) {
	}

	record StoredOrder(Sort.Direction direction, String property, boolean ignoreCase, Sort.NullHandling nullHandling) {
	}

}
