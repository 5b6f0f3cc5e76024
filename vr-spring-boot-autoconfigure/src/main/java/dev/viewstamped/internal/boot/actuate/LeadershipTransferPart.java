package dev.viewstamped.internal.boot.actuate;

import dev.viewstamped.internal.protocol.message.OperatorCommand;
import dev.viewstamped.internal.spi.actuate.EndpointPart;

import org.springframework.boot.actuate.endpoint.OperationResponseBody;
import org.springframework.boot.actuate.endpoint.web.WebEndpointResponse;

/**
 * The {@code leadership-transfer} part of the endpoint, which makes the member that the
 * path names the primary, or else the most suitable backup.
 */
final class LeadershipTransferPart implements EndpointPart {

	private final GroupOperations group;

	LeadershipTransferPart(GroupOperations group) {
		this.group = group;
	}

	@Override
	public boolean worksOnWitness() {
		return true;
	}

	@Override
	public WebEndpointResponse<OperationResponseBody> write() {
		return this.group.perform(OperatorCommand.TRANSFER_LEADERSHIP);
	}

	@Override
	public WebEndpointResponse<OperationResponseBody> write(String memberId) {
		return memberId.matches("\\d{1,9}") ? this.group.perform(OperatorCommand.TRANSFER_LEADERSHIP, memberId)
				: EndpointPart.messageResponse(WebEndpointResponse.STATUS_BAD_REQUEST,
						"'%s' is not the ID of a member. GET …/epoch lists the IDs"
							.formatted(GroupOperations.truncate(memberId)));
	}

}
