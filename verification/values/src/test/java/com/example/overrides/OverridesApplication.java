package com.example.overrides;

import org.springframework.boot.autoconfigure.SpringBootApplication;

/**
 * The application whose beans the tests of this package override.
 */
@SpringBootApplication
public class OverridesApplication {

}
