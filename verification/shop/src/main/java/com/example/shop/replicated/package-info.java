/**
 * What the shop has gained with the starter. Its earlier release lacks this package.
 */
@NullMarked
package com.example.shop.replicated;

import org.jspecify.annotations.NullMarked;
