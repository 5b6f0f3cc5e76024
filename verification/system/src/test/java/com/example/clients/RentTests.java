package com.example.clients;

import com.example.handlers.Transfers;
import dev.viewstamped.test.EmbeddedVr;
import org.junit.jupiter.api.Test;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.test.context.bean.override.mockito.MockitoBean;

import static org.mockito.Mockito.verify;

@SpringBootTest(properties = "vr.mode=client")
@EmbeddedVr
class RentTests {

	@MockitoBean
	private Transfers transfers;

	@Test
	void rentGoesToTheLandlord(@Autowired Rent rent) {
		rent.pay("ann");
		verify(this.transfers).transfer("ann", "landlord", 90_000, "rent");
	}

}
