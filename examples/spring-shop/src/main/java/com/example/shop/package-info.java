/** A shop that takes orders over HTTP, and ships them through a durable queue. */
package com.example.shop;
