package org.justonce.demo;

/** The products of the demo's shop, a coffee roaster. */
enum Product {
  YIRGACHEFFE("yirgacheffe-250g", "Ethiopia Yirgacheffe, 250 g", 1450),
  ESPRESSO("house-espresso-1kg", "House espresso, 1 kg", 3200),
  GRINDER("hand-grinder", "Hand grinder, steel burrs", 8900),
  KETTLE("pour-over-kettle", "Pour-over kettle, 0.9 l", 6450);

  final String sku;
  final String title;
  final long priceMinor;

  Product(String sku, String title, long priceMinor) {
    this.sku = sku;
    this.title = title;
    this.priceMinor = priceMinor;
  }

  /** Returns the JSON of an order line or return line for this product. */
  String line(int quantity) {
    return "{\"sku\":\"%s\",\"quantity\":%s}".formatted(sku, quantity);
  }
}
