/** A billing service whose jobs commit and roll back with its JPA transactions. */
package com.example.billing;
