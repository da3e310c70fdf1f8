package com.example.shop;

record Shipment(String order, long parcel) {}
