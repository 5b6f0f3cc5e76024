package com.example.partitions;

import com.example.partitions.Bank.CountAccounts;
import dev.viewstamped.VrOperations;

import org.springframework.stereotype.Service;

@Service
class BankReport {

	private final VrOperations vr;

	BankReport(VrOperations vr) {
		this.vr = vr;
	}

	long countAccounts(long minCents) {
		return this.vr.queryAll(new CountAccounts(minCents)).stream().mapToLong(Long::longValue).sum();
	}

}
