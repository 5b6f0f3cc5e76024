package com.example.wallets

import org.springframework.boot.autoconfigure.SpringBootApplication

/**
 * The application that the examples of `docs/guide/values.md` run in.
 */
@SpringBootApplication
class WalletsApplication
