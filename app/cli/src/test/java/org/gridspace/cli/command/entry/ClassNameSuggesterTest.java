package org.gridspace.cli.command.entry;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ClassNameSuggesterTest {
    private static final List<String> KNOWN = List.of("Tour$Order", "shop.Invoice", "shop.stock.Item");

    @ParameterizedTest
    @CsvSource({
        "Order, Tour$Order",
        "Tour.Order, Tour$Order",
        "tour$order, Tour$Order",
        "Tour, Tour$Order",
        "Ordre, Tour$Order",
        "Invoice, shop.Invoice",
        "shop.Invoce, shop.Invoice",
        "store.Invoice, shop.Invoice",
        "Item, shop.stock.Item",
        "Customer, "
    })
    void nearest_nameThatNoClassHas_isTheOneMeant(String typed, String meant) {
        assertThat(ClassNameSuggester.nearest(typed, KNOWN).orElse(null)).isEqualTo(meant);
    }
}
