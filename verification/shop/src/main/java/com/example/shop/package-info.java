/**
 * A shop with a database and a login. This package does not know the library.
 */
@NullMarked
package com.example.shop;

import org.jspecify.annotations.NullMarked;
