package com.example.billing;

import java.util.List;
import org.springframework.data.jpa.repository.JpaRepository;

interface Accounts extends JpaRepository<Account, String> {
    List<Account> findByPlan(Account.Plan plan);
}
