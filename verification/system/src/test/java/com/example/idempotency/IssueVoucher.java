package com.example.idempotency;

import java.util.UUID;

import dev.viewstamped.Command;
import dev.viewstamped.IdempotencyKey;
import org.jspecify.annotations.Nullable;

record IssueVoucher(@IdempotencyKey(scopeHeaders = "shop") @Nullable UUID key, long cents) implements Command<UUID> {
}
